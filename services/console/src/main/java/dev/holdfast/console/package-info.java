/**
 * Serves the web console of one cluster, and the page of all sites. In go the topics of a cluster and the requests of
 * browsers. Out come pages, their live updates, and the commands of people who are logged in.
 */
package dev.holdfast.console;
