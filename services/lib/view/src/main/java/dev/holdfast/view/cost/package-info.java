/** What an act would cost, for the command line and the console. No decision depends on it. */
package dev.holdfast.view.cost;
