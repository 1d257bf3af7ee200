package dev.holdfast.view.receipt;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;

/** Renders a page for printing from its template in {@code src/main/jte}, which escapes every value. */
public final class Sheet {

    private static final TemplateEngine TEMPLATES =
            TemplateEngine.createPrecompiled(null, ContentType.Html, Sheet.class.getClassLoader(), "dev.holdfast.view");

    private Sheet() {}

    /** Control characters become spaces, because the file may be shown in a terminal. */
    public static String render(String template, Object content) {
        StringOutput page = new StringOutput();
        TEMPLATES.render(template, content, page);
        return page.toString().replaceAll("[\\p{Cc}&&[^\\n]]", " ");
    }
}
