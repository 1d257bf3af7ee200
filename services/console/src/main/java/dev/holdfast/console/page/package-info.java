/** The pages of one cluster and the stream that keeps them current. */
package dev.holdfast.console.page;
