package dev.holdfast.operations.imports.format;

import dev.holdfast.view.Failure;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of an XML file, by names without their prefixes: which prefix stands for what differs by the program that wrote it. */
public record Xml(Element element) {

    /**
     * The outermost element. There are no document types, and so no entities: a stranger's file must not read others.
     *
     * @param name of the file, for messages
     * @throws Failure if it is no XML
     */
    public static Xml parse(String name, String text) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
            factory.setNamespaceAware(true);
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            return new Xml(builder.parse(new InputSource(new StringReader(text.strip()))).getDocumentElement());
        } catch (SAXParseException malformed) {
            throw Failure.badInput("%s, line %d: invalid XML: %s"
                    .formatted(name, malformed.getLineNumber(), malformed.getMessage()));
        } catch (SAXException | IOException | ParserConfigurationException unreadable) {
            throw Failure.badInput(name + ": invalid XML: " + unreadable.getMessage());
        }
    }

    public String name() {
        return element.getLocalName();
    }

    /** Children of that name. */
    List<Xml> all(String name) {
        return children().filter(child -> child.name().equals(name)).toList();
    }

    Stream<Xml> children() {
        return elements(element.getChildNodes());
    }

    /** Puts the children of another element before its own, where they are found first. */
    void prepend(Xml other) {
        other.children().toList().forEach(child -> element.insertBefore(child.element, element.getFirstChild()));
    }

    /** Of that name, at any depth. */
    Stream<Xml> within(String name) {
        return elements(element.getElementsByTagNameNS("*", name));
    }

    /** The first child of the first child … */
    Optional<Xml> first(String... path) {
        Optional<Xml> found = Optional.of(this);
        for (String name : path) {
            found = found.flatMap(parent -> parent.all(name).stream().findFirst());
        }
        return found;
    }

    /** What stands in it, without the space around it. */
    String text() {
        return Values.plain(element.getTextContent());
    }

    /** The text of a child; empty if there is none, or nothing in it. */
    Optional<String> textOf(String... path) {
        return first(path).map(Xml::text).filter(text -> !text.isEmpty());
    }

    /** An attribute of a child. */
    Optional<String> attributeOf(String child, String name) {
        return first(child).flatMap(found -> found.attribute(name));
    }

    /** Whether the attribute has that value, in any letter case. */
    boolean has(String name, String value) {
        return attribute(name).map(Values::plain).filter(value::equalsIgnoreCase).isPresent();
    }

    Optional<String> attribute(String name) {
        return IntStream.range(0, element.getAttributes().getLength())
                .mapToObj(element.getAttributes()::item)
                .filter(each -> each.getLocalName() != null && each.getLocalName().equals(name))
                .map(each -> each.getNodeValue().strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private static Stream<Xml> elements(NodeList nodes) {
        return IntStream.range(0, nodes.getLength())
                .mapToObj(nodes::item)
                .filter(node -> node.getNodeType() == Node.ELEMENT_NODE)
                .map(node -> new Xml((Element) node));
    }
}
