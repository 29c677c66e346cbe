package org.ackmark.results.show.report.svg;

import java.util.Map;

/**
 * The look of lines where a page's style sheet is blocked, as by Jenkins' default content security
 * policy. They would be filled black. The style sheet overrides these attributes.
 */
final class PlainStroke {
  private record Look(String colour, int width) {}

  private static final Look DATA = new Look("#0072b2", 2);
  private static final Look GUIDE = new Look("#ccc", 1);
  private static final Map<String, Look> BY_CLASS =
      Map.ofEntries(
          Map.entry("grid", GUIDE),
          Map.entry("axis", GUIDE),
          Map.entry("leader", GUIDE),
          Map.entry("frontier", GUIDE),
          Map.entry("line", DATA),
          Map.entry("values", DATA),
          Map.entry("reference", new Look("#000", 1)),
          Map.entry("limit", new Look("#a8321f", 1)),
          Map.entry("setup", new Look("#8f6a00", 1)),
          Map.entry("annotated", new Look("#a2497f", 1)),
          Map.entry("dots", new Look("#0072b2", 4)),
          Map.entry("dots excluded", new Look("#93a3b5", 5)),
          Map.entry("dots suspect", new Look("#ecc1a6", 6)),
          Map.entry("dots failed", new Look("#c94f00", 6)),
          Map.entry("dots accepted", new Look("#007d5a", 9)));

  private PlainStroke() {}

  static void addTo(Element path, String cssClass) {
    Look look = BY_CLASS.getOrDefault(cssClass, BY_CLASS.get(cssClass.split(" ", 2)[0]));
    if (look != null) {
      path.with("fill", "none").with("stroke", look.colour);
      if (look.width > 1) {
        path.with("stroke-width", look.width).with("stroke-linecap", "round");
      }
    }
  }
}
