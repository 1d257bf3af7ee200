/** When the promises to a silent node end: only if its fence helps a guest (rule V7). */
package dev.holdfast.core.decide.promise;
