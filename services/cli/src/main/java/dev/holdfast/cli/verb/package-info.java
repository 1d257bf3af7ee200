/** What all commands share: their base classes, common options and registration. */
package dev.holdfast.cli.verb;
