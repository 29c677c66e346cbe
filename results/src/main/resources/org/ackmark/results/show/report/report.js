"use strict";
// Optional conveniences: the page is complete without it.

// --- light or dark

(() => {
  const root = document.documentElement;
  const button = document.createElement("button");
  const themes = ["auto", "light", "dark"];
  let theme = "auto";
  const show = () => {
    if (theme === "auto") delete root.dataset.theme;
    else root.dataset.theme = theme;
    button.textContent = "Theme: " + theme;
  };
  button.type = "button";
  button.addEventListener("click", () => {
    theme = themes[(themes.indexOf(theme) + 1) % themes.length];
    show();
  });
  show();
  document.querySelector(".tools").append(button);
})();

// --- folded chapters open for a link into them, and for printing

(() => {
  const reveal = (hash) => {
    const target = document.getElementById(hash.slice(1));
    target?.closest(".chapter")?.setAttribute("open", "");
    target?.scrollIntoView();
  };
  reveal(location.hash);
  addEventListener("hashchange", () => reveal(location.hash));
  addEventListener("click", (event) => event.target.hash && reveal(event.target.hash));
  addEventListener("beforeprint", () => {
    for (const chapter of document.querySelectorAll(".chapter:not([open])")) {
      chapter.open = true;
      addEventListener("afterprint", () => (chapter.open = false), { once: true });
    }
  });
})();

// --- tooltips of marks, for the pointer and the arrow keys

(() => {
  const tip = document.querySelector(".tip");
  let chosen = null;
  const hide = () => {
    if (chosen) chosen.classList.remove("chosen");
    chosen = null;
    tip.classList.remove("shown");
    tip.textContent = "";
  };
  const choose = (mark) => {
    if (mark === chosen) return;
    hide();
    chosen = mark;
    mark.classList.add("chosen");
    tip.textContent = mark.dataset.mark;
    const at = mark.getBoundingClientRect();
    const own = tip.getBoundingClientRect();
    const left = Math.min(Math.max(8, at.x + at.width / 2 - own.width / 2), innerWidth - own.width - 8);
    const above = at.y - own.height - 9;
    tip.style.left = left + "px";
    tip.style.top = (above < 4 ? at.bottom + 9 : above) + "px";
    tip.classList.add("shown");
  };
  // "move" chooses the mark before or after the chosen one.
  const onKeys = (svg, move) => {
    svg.setAttribute("tabindex", "0");
    svg.addEventListener("blur", hide);
    svg.addEventListener("keydown", (event) => {
      const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
      if (event.key === "Escape") hide();
      if (!step) return;
      event.preventDefault();
      move(step);
    });
  };
  for (const svg of document.querySelectorAll(".drawn svg")) {
    const marks = [...svg.querySelectorAll("[data-mark]")];
    if (marks.length === 0) continue;
    for (const mark of marks) {
      const title = mark.querySelector("title");
      mark.dataset.mark = title.textContent;
      title.remove();
      mark.addEventListener("pointerenter", () => choose(mark));
      mark.addEventListener("pointerleave", hide);
    }
    onKeys(svg, (step) => {
      const from = marks.indexOf(chosen);
      choose(marks[from < 0 ? 0 : (from + step + marks.length) % marks.length]);
    });
  }
  // A history has too many values for a mark each, so one cursor moves along its line.
  for (const svg of document.querySelectorAll("[data-points] svg")) {
    const cursor = svg.appendChild(document.createElementNS(svg.namespaceURI, "circle"));
    const places = () => svg.querySelector(".values").getAttribute("d").slice(1).split("L").map((it) => it.split(" "));
    let index = 0;
    const show = () => {
      const [cx, cy] = places()[index];
      const [run, value] = svg.closest("article").dataset.points.split("|").at(index - places().length).split("=");
      hide();
      for (const attribute of Object.entries({ cx, cy, r: 5, class: "cursor" })) cursor.setAttribute(...attribute);
      cursor.dataset.mark = value + " · " + document.getElementById("runs").children[run].textContent;
      choose(cursor);
    };
    const point = (event) => {
      const x = new DOMPoint(event.clientX, event.clientY).matrixTransform(svg.getScreenCTM().inverse()).x;
      const distances = places().map(([cx]) => Math.abs(cx - x));
      index = distances.indexOf(Math.min(...distances));
      show();
    };
    svg.addEventListener("pointermove", point);
    svg.addEventListener("click", point);
    svg.addEventListener("pointerleave", hide);
    onKeys(svg, (step) => {
      index = (index + step + places().length) % places().length;
      show();
    });
  }
  addEventListener("scroll", hide, { passive: true });
})();

// --- a history: the filter by name and the window of the last runs, which the address can preset

(() => {
  const controls = document.querySelector(".controls");
  if (!controls) return;
  const fields = [...controls.querySelectorAll("[name]")];
  const [filter, last] = fields;
  const cards = [...document.querySelectorAll(".history article")];
  const apply = () => {
    const words = filter.value.toLowerCase().split(/\s+/);
    for (const card of cards) {
      const name = card.querySelector("h3").textContent.toLowerCase();
      card.hidden = !words.every((word) => name.includes(word));
      // A benchmark with few runs has only the drawing of all of them.
      const figures = [...card.querySelectorAll("figure")];
      const chosen = figures.find((it) => it.dataset.last === last.value) ?? figures[0];
      for (const figure of figures) figure.hidden = figure !== chosen;
    }
    for (const section of document.querySelectorAll("section.history")) {
      section.hidden = !section.querySelector("article:not([hidden])");
    }
    const shown = cards.filter((card) => !card.hidden).length;
    controls.querySelector("output").textContent = shown < cards.length ? `${shown} of ${cards.length} shown` : "";
  };
  const preset = new URLSearchParams(location.search);
  for (const field of fields) {
    field.value = preset.get(field.name) ?? field.value;
    field.addEventListener("input", apply);
  }
  if (last.selectedIndex < 0) last.selectedIndex = 0;
  controls.hidden = false;
  apply();
})();

// --- tables: sorted within each group, never across

(() => {
  const value = (row, column) => {
    const cell = row.cells[column];
    const number = cell.dataset.value;
    return number === undefined ? cell.textContent.trim() : Number(number);
  };
  // Missing values come last in either order.
  const compare = (a, b, sign) => {
    if (typeof a === "number" && typeof b === "number") return sign * (a - b);
    if (typeof a === "number") return -1;
    if (typeof b === "number") return 1;
    return sign * a.localeCompare(b);
  };
  for (const table of document.querySelectorAll(".ranked")) {
    const heads = [...table.tHead.rows[0].cells];
    heads.forEach((head, column) => {
      const button = document.createElement("button");
      button.type = "button";
      button.append(...head.childNodes);
      head.replaceChildren(button);
      button.addEventListener("click", () => {
        const falling = head.getAttribute("aria-sort") === "ascending";
        heads.forEach((other) => other.removeAttribute("aria-sort"));
        head.setAttribute("aria-sort", falling ? "descending" : "ascending");
        for (const body of table.tBodies) {
          const rows = [...body.querySelectorAll("tr:not(.group)")];
          rows.sort((a, b) => compare(value(a, column), value(b, column), falling ? -1 : 1));
          body.append(...rows);
        }
      });
    });
  }
})();
