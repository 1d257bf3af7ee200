package dev.holdfast.console.page;

import dev.holdfast.console.http.Visitor;

/**
 * What {@code layout.jte} shows around every page.
 *
 * @param cluster the name of the cluster; empty on the page of all sites, which has no navigation
 * @param visitor null before a login
 * @param stream the URL of the page's updates; null if it has none
 * @param path of the entry in the navigation that this page belongs to; empty for none
 * @param at the moment of the past that is shown, which the navigation keeps; null for now
 */
public record Frame(String cluster, String title, Visitor visitor, String stream, String path, String at) {

    /** A page without updates. */
    public Frame(String cluster, String title, Visitor visitor) {
        this(cluster, title, visitor, null, "", null);
    }

    /** The same page, kept current by {@code console.js} from that stream. */
    public Frame updatedBy(String url) {
        return new Frame(cluster, title, visitor, url, path, at);
    }

    /** What follows the title in the browser's tab. */
    public String titleEnd() {
        return (cluster.isEmpty() ? "" : " · " + cluster) + " · Holdfast";
    }
}
