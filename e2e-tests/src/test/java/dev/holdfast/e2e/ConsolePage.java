package dev.holdfast.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.holdfast.operations.local.Waiting;
import dev.holdfast.view.browser.Tab;
import dev.holdfast.view.browser.Tab.Key;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A page of the console as a person uses it, with the keyboard alone. */
record ConsolePage(Tab tab) {

    static final String WELL = "#verdict[data-state=well]";
    static final String OLD = "#verdict[data-state=old]";

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Path PICTURES = Path.of("target", "pictures");
    private static final int MOST_STOPS = 200;

    /** Waits until there is such an element, also on a page that is still to be loaded; returns its text. */
    String await(String selector) throws Exception {
        return await(selector, "");
    }

    /** Waits until there is such an element with that text in it; returns all its text. */
    String await(String selector, String part) throws Exception {
        String[] found = {null};
        boolean came = Waiting.until(
                () -> {
                    found[0] = textWhileLoading(selector);
                    return found[0] != null && found[0].contains(part);
                },
                PATIENCE,
                Duration.ofMillis(200));
        assertThat(came)
                .as("%s with '%s' in:%n%s", selector, part, text("body"))
                .isTrue();
        return found[0];
    }

    /** One question: a second one might reach the next page, of which only a part is there. */
    private String textWhileLoading(String selector) {
        try {
            return oneLine(tab.evaluate("document.readyState === 'complete' && " + find(selector) + "?.innerText"));
        } catch (Exception betweenTwoPages) {
            return null;
        }
    }

    /** Its visible text on one line; null if there is no such element. */
    String text(String selector) throws Exception {
        return oneLine(tab.evaluate(find(selector) + "?.innerText ?? null"));
    }

    private static String oneLine(JsonNode text) {
        return text.isTextual() ? text.asText().replaceAll("\\s+", " ") : null;
    }

    /** Has the page note when such an element is first there. A reload loses the note. */
    void watchFor(String selector) throws Exception {
        tab.evaluate("""
                window.watched ??= {};
                delete watched[%1$s];
                new MutationObserver((_, observer) => {
                  if (document.querySelector(%1$s)) { watched[%1$s] = Date.now(); observer.disconnect(); }
                }).observe(document, {subtree: true, childList: true, attributes: true})""".formatted(quoted(selector)));
    }

    /** When the element of {@link #watchFor} came. */
    Instant came(String selector) throws Exception {
        await(selector);
        JsonNode at = tab.evaluate("window.watched?.[" + quoted(selector) + "] ?? null");
        assertThat(at.isNumber()).as("%s came without a reload", selector).isTrue();
        return Instant.ofEpochMilli(at.asLong());
    }

    /** Presses Tab until that element has the focus. */
    void reach(String selector) throws Exception {
        await(selector);
        String isThere = "document.activeElement.matches(" + quoted(selector) + ")";
        for (int stops = 0; !tab.evaluate(isThere).asBoolean(); stops++) {
            assertThat(stops).as("presses of Tab to reach %s", selector).isLessThan(MOST_STOPS);
            tab.press(Key.TAB);
        }
    }

    /** Follows a link, presses a button, or opens details. */
    void use(String selector) throws Exception {
        reach(selector);
        tab.press(Key.ENTER);
    }

    void choose(String selector) throws Exception {
        reach(selector);
        tab.press(Key.SPACE);
    }

    void fill(String selector, String text) throws Exception {
        reach(selector);
        tab.evaluate("document.activeElement.select()");
        tab.type(text);
    }

    /** Status and body of what the page's own session gets for a path. */
    String fetch(String path, String options) throws Exception {
        return tab.evaluate("fetch(%s, {%s}).then(async answer => answer.status + ' ' + await answer.text())"
                        .formatted(quoted(path), options))
                .asText();
    }

    /** All that a new stream sends before its first tick. */
    String stream(String path) throws Exception {
        return tab.evaluate("""
                (async () => {
                  const reader = (await fetch(%s)).body.pipeThrough(new TextDecoderStream()).getReader();
                  let text = '';
                  for (let part; !/event: ?tick/.test(text) && !(part = await reader.read()).done;) text += part.value;
                  await reader.cancel();
                  return text;
                })()""".formatted(quoted(path))).asText();
    }

    /** The visible elements that are drawn in a shade of green. */
    List<String> green() throws Exception {
        return strings("""
                [...document.querySelectorAll('body *')].filter(each => each.checkVisibility()).filter(each => {
                  const style = getComputedStyle(each);
                  return [style.color, style.backgroundColor, style.borderLeftColor, style.fill, style.stroke].some(colour => {
                    const [red, green, blue] = (colour.match(/[\\d.]+/g) ?? []).map(Number);
                    return green > red + 4 && green > blue + 4;
                  });
                }).map(each => each.outerHTML.slice(0, 120))""");
    }

    /** No finding of WCAG 2.2 A or AA and no sideways scrolling: wide and narrow, light and dark. Keeps pictures. */
    void proveAccessible(String picture) throws Exception {
        tab.evaluate(axe());
        for (boolean dark : List.of(true, false)) {
            for (int width : List.of(390, 1280)) {
                tab.resize(width, 860, dark);
                tab.evaluate("scrollTo(0, 0)");
                String name = picture + "-" + (width == 390 ? "phone" : "wide") + (dark ? "-dark" : "");
                tab.photograph(PICTURES.resolve(name + ".png"));
                assertThat(strings("""
                        axe.run({runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'],
                                 resultTypes: ['violations'], preload: false})
                          .then(found => found.violations.map(
                            each => each.id + ': ' + each.nodes[0].html + each.nodes[0].failureSummary))""")).as(name).isEmpty();
                assertThat(tab.evaluate("document.documentElement.scrollWidth").asInt())
                        .as(name)
                        .isLessThanOrEqualTo(width);
            }
        }
    }

    /** No sideways scrolling at a phone's and a desk's width. Keeps a picture of the whole page at each. */
    void photograph(String picture) throws Exception {
        for (int width : List.of(390, 1280)) {
            tab.resize(width, 480, false);
            int height = tab.evaluate("document.documentElement.scrollHeight").asInt();
            tab.resize(width, height, false);
            String name = picture + "-" + (width == 390 ? "phone" : "wide");
            tab.photograph(PICTURES.resolve(name + ".png"));
            assertThat(tab.evaluate("document.documentElement.scrollWidth").asInt())
                    .as(name)
                    .isLessThanOrEqualTo(width);
        }
    }

    private List<String> strings(String expression) throws Exception {
        return tab.evaluate(expression).valueStream().map(JsonNode::asText).toList();
    }

    private static String axe() throws IOException {
        try (InputStream script = ConsolePage.class.getResourceAsStream("/axe.min.js")) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8) + ";0";
        }
    }

    private static String find(String selector) {
        return "document.querySelector(" + quoted(selector) + ")";
    }

    private static String quoted(String text) {
        return TextNode.valueOf(text).toString();
    }
}
