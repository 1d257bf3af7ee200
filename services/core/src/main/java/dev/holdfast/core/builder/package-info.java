/** Makes and copies records by naming their components, so that a new component breaks no caller. */
package dev.holdfast.core.builder;
