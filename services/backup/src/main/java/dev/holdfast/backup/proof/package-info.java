/** Test restores: a copy of the guest runs where it reaches nothing, and is asked its probe. */
package dev.holdfast.backup.proof;
