/** Makes the command reference, the man pages and the bash completion from the commands' own help. */
package dev.holdfast.lab.manual;
