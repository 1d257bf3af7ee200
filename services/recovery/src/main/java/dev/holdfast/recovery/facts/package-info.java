/**
 * What recovery is given by its node: who it is, what the log shows, and where the volumes of guests are. The other
 * packages of recovery use this one, and it uses none of them.
 */
package dev.holdfast.recovery.facts;
