/** Serves the page of all sites. One child process reads each cluster, so that equal host names cannot mix. */
package dev.holdfast.console.sites;
