/** The everyday work on a guest: forms that run use cases of {@code operations}, and its screen, serial line, log and usage. */
package dev.holdfast.console.manage;
