package dev.holdfast.fencing.agent;

import java.io.IOException;
import java.io.StringReader;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * What a fence agent says of itself when it is asked for {@code metadata}.
 *
 * @param parameters its options by name, old names too
 * @param actions such as off, status and reboot
 */
public record AgentMetadata(Map<String, Parameter> parameters, Set<String> actions) {

    /**
     * One option. What the agent does not say is empty, never null.
     *
     * @param type string, boolean, second, integer or select
     * @param choices the values of a select
     * @param byDefault the value that holds if none is given
     * @param obsoletes the older name of this option
     * @param deprecated whether this is such an older name
     */
    public record Parameter(
            String name,
            boolean required,
            String type,
            List<String> choices,
            String byDefault,
            String obsoletes,
            boolean deprecated) {}

    public AgentMetadata {
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
        actions = Set.copyOf(actions);
    }

    /** @throws IllegalArgumentException if the text is not the metadata of an agent */
    public static AgentMetadata parse(String xml) {
        Element root = root(xml);
        if (!"resource-agent".equals(root.getTagName())) {
            throw new IllegalArgumentException("its metadata describes no agent, but <" + root.getTagName() + ">");
        }
        Map<String, Parameter> parameters = new LinkedHashMap<>();
        below(root, "parameter").forEach(element -> parameters.put(element.getAttribute("name"), parameter(element)));
        return new AgentMetadata(parameters, Set.copyOf(attributes(root, "action", "name")));
    }

    public boolean knows(String option) {
        return parameters.containsKey(option);
    }

    /** The name that an option has today: ip for ipaddr. */
    public String currentName(String option) {
        return parameters.values().stream()
                .filter(parameter -> parameter.obsoletes().equals(option))
                .map(Parameter::name)
                .findFirst()
                .orElse(option);
    }

    private static Parameter parameter(Element element) {
        return new Parameter(
                element.getAttribute("name"),
                "1".equals(element.getAttribute("required")),
                String.join("", attributes(element, "content", "type")),
                attributes(element, "option", "value"),
                String.join("", attributes(element, "content", "default")),
                element.getAttribute("obsoletes"),
                "1".equals(element.getAttribute("deprecated")));
    }

    private static List<String> attributes(Element parent, String tag, String attribute) {
        return below(parent, tag).stream()
                .map(element -> element.getAttribute(attribute))
                .toList();
    }

    private static List<Element> below(Element parent, String tag) {
        NodeList found = parent.getElementsByTagName(tag);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> (Element) found.item(i))
                .toList();
    }

    /** Without a document type there is no entity: nothing is fetched, and nothing grows. */
    private static Element root(String xml) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            return builder.parse(new InputSource(new StringReader(xml.strip()))).getDocumentElement();
        } catch (SAXException | IOException malformed) {
            throw new IllegalArgumentException("its metadata cannot be read: " + malformed.getMessage(), malformed);
        } catch (ParserConfigurationException impossible) {
            throw new AssertionError("the parser of the JDK has these features", impossible);
        }
    }
}
