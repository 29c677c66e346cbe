/**
 * The measured costs and losses of storage systems. A folder holds one loss file for each setting
 * and file system, and one cost file for each setting.
 *
 * <p>The losses come from power cuts in recorded runs. Each is stored with the loss that the
 * system's documentation allows.
 */
package org.ackmark.results.systems;
