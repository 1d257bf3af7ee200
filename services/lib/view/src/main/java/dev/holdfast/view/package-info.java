/**
 * Shows a cluster to people and to programs. In go the topics of a cluster, the answers of its nodes, or an exported
 * journal. Out come overviews, timelines and receipts as text, JSON or pages, and failures with their exit codes.
 */
package dev.holdfast.view;
