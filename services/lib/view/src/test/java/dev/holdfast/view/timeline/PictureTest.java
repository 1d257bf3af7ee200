package dev.holdfast.view.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.audit.timeline.Lanes;
import dev.holdfast.audit.timeline.Lanes.Kind;
import dev.holdfast.audit.timeline.Lanes.Lane;
import dev.holdfast.audit.timeline.Lanes.Mark;
import dev.holdfast.audit.timeline.Lanes.Span;
import java.io.StringReader;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

class PictureTest {

    private static final String MARKUP = "<script>\"a\" & b\u0007</script>";
    private static final Instant FROM = Instant.parse("2026-12-18T03:00:00Z");
    private static final Instant LOST = FROM.plusSeconds(30);
    private static final Instant TO = FROM.plusSeconds(60);

    private final Picture picture = new Picture(
            new Lanes(
                    FROM,
                    TO,
                    List.of(new Lane(
                            "a",
                            false,
                            List.of(new Span(FROM, LOST, Kind.WELL, "live"), new Span(LOST, TO, Kind.DOWN, MARKUP)))),
                    List.of(new Mark(LOST, 7, 70, "a", "R3_SILENCE", MARKUP))),
            MARKUP,
            ZoneOffset.UTC);

    private String find(String path) throws Exception {
        Document svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(picture.svg())));
        return XPathFactory.newInstance().newXPath().evaluate(path, svg);
    }

    @Test
    void aBarAndItsDecisionStandAtTheirTimeOnTheAxis() throws Exception {
        String tick = find("/svg/text[.='03:00:30']/@x");

        assertThat(tick).isNotEmpty();
        assertThat(find("//rect[@class='DOWN' and title]/@x")).isEqualTo(tick);
        assertThat(find("//line[@class='mark']/@x1")).isEqualTo(tick);
    }

    @Test
    void textStaysTextAndNothingElseIsLoaded() throws Exception {
        assertThat(find("/svg/text[1]")).isEqualTo("<script>\"a\" & b </script>");
        assertThat(picture.html().replace("http://www.w3.org/2000/svg", "")).doesNotContain("http", "<script", "href");
    }

    @Test
    void thePageListsTheDecisionsBelowThePicture() {
        assertThat(picture.html())
                .containsSubsequence(
                        "<svg", "</svg>", "<td>2026-12-18 03:00:30.000</td><td>7</td><td>a</td><td>R3_SILENCE</td>");
    }
}
