/** The {@code links} commands, which cut, delay and heal the links between the nodes on one host. */
package dev.holdfast.cli.links;
