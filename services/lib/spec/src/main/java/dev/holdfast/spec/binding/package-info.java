/**
 * Binds the records of a guest's specification to its YAML by walking their components. A new component needs no change
 * here. {@code Adapters} has the fields whose YAML has another shape.
 */
package dev.holdfast.spec.binding;
