/** The build's training run, which finds the classes that commands and nodes load. */
package dev.holdfast.lab.training;
