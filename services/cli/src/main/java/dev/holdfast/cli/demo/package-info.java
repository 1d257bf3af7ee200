/**
 * The programs of the example guests: a database, and a wrapper that records when its command ran. Stored guests name these classes,
 * so they keep their names and stay in the command line's jar. Their evidence shares no code with the processes that decide.
 */
package dev.holdfast.cli.demo;
