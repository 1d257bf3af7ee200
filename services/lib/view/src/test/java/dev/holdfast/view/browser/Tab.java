package dev.holdfast.view.browser;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A tab of Chromium, asked through its own protocol what a person would see. For one thread. */
public final class Tab {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The keys that tests press. */
    public enum Key {
        TAB("Tab", 9, ""),
        ENTER("Enter", 13, "\r"),
        SPACE(" ", 32, " "),
        LEFT("ArrowLeft", 37, "");

        private final String name;
        private final int code;
        private final String text;

        Key(String name, int code, String text) {
            this.name = name;
            this.code = code;
            this.text = text;
        }
    }

    private final WebSocket socket;
    private final BlockingQueue<JsonNode> received = new LinkedBlockingQueue<>();
    private final List<String> complaints = new ArrayList<>();
    private final List<String> requested = new ArrayList<>();
    private int asked;

    Tab(HttpClient http, URI target) throws Exception {
        this.socket = http.newWebSocketBuilder()
                .buildAsync(target, new Messages())
                .get(Browser.PATIENCE_SECONDS, TimeUnit.SECONDS);
        for (String domain : List.of("Page", "Runtime", "Log", "Network")) {
            ask(domain + ".enable", Map.of());
        }
        // It counts as visible, like a window of its own, also while another tab is in front.
        ask("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
    }

    /** Closes the tab. */
    public void close() throws Exception {
        ask("Page.close", Map.of());
        socket.abort();
    }

    /** Shows a file as on A4, with the look it has in print. */
    public void print(Path file) throws Exception {
        ask(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", 794, "height", 1123, "deviceScaleFactor", 1, "mobile", false));
        ask("Emulation.setEmulatedMedia", Map.of("media", "print"));
        show(file);
    }

    /** Shows a file. */
    public void show(Path file) throws Exception {
        complaints.clear();
        requested.clear();
        open(file.toUri().toString());
        // What the page does right after it was loaded is heard before the answer to this.
        evaluate("new Promise(done => setTimeout(() => done(1), 100))");
    }

    /** Goes to an address, and waits until it is loaded. */
    public void open(String url) throws Exception {
        ask("Page.navigate", Map.of("url", url));
        await(message -> "Page.loadEventFired".equals(message.path("method").asText()));
    }

    /** Takes the size of a screen, and the choice between light and dark. */
    public void resize(int width, int height, boolean dark) throws Exception {
        ask(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        ask(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
    }

    /** Presses and releases a key. */
    public void press(Key key) throws Exception {
        ask(
                "Input.dispatchKeyEvent",
                Map.of("type", "keyDown", "key", key.name, "windowsVirtualKeyCode", key.code, "text", key.text));
        ask("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key.name, "windowsVirtualKeyCode", key.code));
    }

    /** Presses the key of each character, for a page that listens to keys. */
    public void pressKeys(String text) throws Exception {
        for (String key : text.split("")) {
            ask("Input.dispatchKeyEvent", Map.of("type", "keyDown", "key", key, "text", key));
            ask("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key));
        }
    }

    /** Types into what has the focus. */
    public void type(String text) throws Exception {
        ask("Input.insertText", Map.of("text", text));
    }

    /** Chooses a file, as the dialog of such an input does. */
    public void chooseFile(String selector, Path file) throws Exception {
        String input = ask(
                        "Runtime.evaluate",
                        Map.of("expression", "document.querySelector(" + JSON.writeValueAsString(selector) + ")"))
                .at("/result/objectId")
                .asText();
        ask(
                "DOM.setFileInputFiles",
                Map.of("objectId", input, "files", List.of(file.toAbsolutePath().toString())));
    }

    /** Errors on the console, exceptions, and whatever else the browser complains of. */
    public List<String> complaints() {
        return complaints;
    }

    /** Everything the page wanted loaded, itself included. */
    public List<String> requested() {
        return requested;
    }

    /** The value of an expression of the page. */
    public JsonNode evaluate(String expression) throws Exception {
        JsonNode answer =
                ask("Runtime.evaluate", Map.of("expression", expression, "returnByValue", true, "awaitPromise", true));
        if (answer.has("exceptionDetails")) {
            throw new IOException(expression + ": " + answer.get("exceptionDetails"));
        }
        return answer.path("result").path("value");
    }

    /**
     * The text of an element as a person sees it; null if it is not there, hidden, without size, beside the page, or in
     * the colour of what is behind it.
     */
    public String seen(String selector) throws Exception {
        JsonNode text = evaluate("""
                (() => {
                  const found = document.querySelector(%s);
                  if (!found || !found.checkVisibility({opacityProperty: true, visibilityProperty: true})) return null;
                  const box = found.getBoundingClientRect();
                  const onPage = box.width > 0 && box.height > 0 && box.left >= 0
                      && box.right <= document.documentElement.clientWidth + 1;
                  let behind = found;
                  while (behind && getComputedStyle(behind).backgroundColor === 'rgba(0, 0, 0, 0)') behind = behind.parentElement;
                  const paper = behind ? getComputedStyle(behind).backgroundColor : 'rgb(255, 255, 255)';
                  return onPage && getComputedStyle(found).color !== paper ? found.innerText ?? found.textContent : null;
                })()""".formatted(JSON.writeValueAsString(selector)));
        return text.isNull() || text.isMissingNode() ? null : text.asText();
    }

    /** Takes a picture of the upper part of the page. */
    public void photograph(Path png, int height, double scale) throws Exception {
        JsonNode answer = ask(
                "Page.captureScreenshot",
                Map.of(
                        "format",
                        "png",
                        "captureBeyondViewport",
                        true,
                        "clip",
                        Map.of("x", 0, "y", 0, "width", 794, "height", height, "scale", scale)));
        Files.createDirectories(png.getParent());
        Files.write(png, Base64.getDecoder().decode(answer.get("data").asText()));
    }

    /** Takes a picture of what is on the screen. */
    public void photograph(Path png) throws Exception {
        JsonNode answer = ask("Page.captureScreenshot", Map.of("format", "png"));
        Files.createDirectories(png.getParent());
        Files.write(png, Base64.getDecoder().decode(answer.get("data").asText()));
    }

    private JsonNode ask(String method, Map<String, ?> parameters) throws Exception {
        int id = ++asked;
        socket.sendText(JSON.writeValueAsString(Map.of("id", id, "method", method, "params", parameters)), true)
                .get(Browser.PATIENCE_SECONDS, TimeUnit.SECONDS);
        JsonNode answer = await(message -> message.path("id").asInt(-1) == id);
        if (answer.has("error")) {
            throw new IOException(method + ": " + answer.get("error"));
        }
        return answer.get("result");
    }

    private JsonNode await(Predicate<JsonNode> wanted) throws Exception {
        while (true) {
            JsonNode message = received.poll(Browser.PATIENCE_SECONDS, TimeUnit.SECONDS);
            if (message == null) {
                throw new IOException("Chromium does not answer");
            }
            note(message);
            if (wanted.test(message)) {
                return message;
            }
        }
    }

    private void note(JsonNode message) {
        JsonNode parameters = message.path("params");
        switch (message.path("method").asText()) {
            case "Runtime.exceptionThrown" -> complaints.add(parameters.toString());
            case "Runtime.consoleAPICalled" -> {
                if (List.of("error", "warning", "assert")
                        .contains(parameters.path("type").asText())) {
                    complaints.add(parameters.toString());
                }
            }
            case "Log.entryAdded" -> complaints.add(parameters.toString());
            case "Network.requestWillBeSent" ->
                requested.add(parameters.path("request").path("url").asText());
            default -> {}
        }
    }

    private final class Messages implements WebSocket.Listener {

        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                try {
                    received.add(JSON.readTree(text.toString()));
                } catch (IOException foreign) {
                    throw new IllegalStateException("no JSON: " + text, foreign);
                }
                text.setLength(0);
            }
            from.request(1);
            return null;
        }
    }
}
