package dev.holdfast.view.output;

import dev.holdfast.core.text.PlainText;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Where a command writes.
 *
 * @param out results
 * @param err progress, warnings and errors
 * @param added fields that a result has after its own
 */
public record Screen(PrintWriter out, PrintWriter err, OutputFormat format, Map<String, Object> added) {

    public boolean isJson() {
        return format == OutputFormat.JSON;
    }

    /** Prints items in the chosen format. */
    public <T> void list(Listing<T> listing, List<T> items) {
        listing.lines(format, items).forEach(line -> out.println(PlainText.line(line)));
        out.flush();
    }

    /** Prints one result: a sentence for people, fields for programs. */
    public void result(String sentence, Fields fields) {
        Map<String, Object> all = new LinkedHashMap<>(fields.map());
        added.forEach(all::putIfAbsent);
        out.println(isJson() ? Json.line(all) : PlainText.lines(Wording.here(sentence)));
        out.flush();
    }

    /** Prints one line to the results, without control characters but otherwise as it is: it may be read again. */
    public void line(String text) {
        out.println(PlainText.line(text));
        out.flush();
    }

    /** Tells the person who waits what is happening. */
    public void progress(String text) {
        err.println(PlainText.lines(Wording.here(text)));
        err.flush();
    }
}
