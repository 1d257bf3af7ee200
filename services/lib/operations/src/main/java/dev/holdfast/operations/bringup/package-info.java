/** Sets the passwords of the brokers' users. */
package dev.holdfast.operations.bringup;
