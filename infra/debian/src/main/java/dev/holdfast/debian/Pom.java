package dev.holdfast.debian;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** A POM in Maven's local repository, which also has its parents. So nothing is fetched. */
record Pom(Path file, Node project) {

    static Pom beside(Path jar) {
        return read(jar.getParent());
    }

    String group() {
        return text("groupId").or(() -> text("parent", "groupId")).orElseThrow();
    }

    String artifact() {
        return file.getParent().getParent().getFileName().toString();
    }

    String version() {
        return file.getParent().getFileName().toString();
    }

    /** The names of its licences, in the words of its makers. */
    List<String> licences() {
        List<String> own = texts("licenses", "license", "name").toList();
        return own.isEmpty() ? parent().map(Pom::licences).orElse(own) : own;
    }

    Optional<String> homepage() {
        return text("url").filter(url -> !url.contains("${")).or(() -> parent().flatMap(Pom::homepage));
    }

    private Optional<Pom> parent() {
        return text("parent", "groupId")
                .map(group -> read(repository()
                        .resolve(group.replace('.', '/'))
                        .resolve(text("parent", "artifactId").orElseThrow())
                        .resolve(text("parent", "version").orElseThrow())));
    }

    private Path repository() {
        int depth = group().split("\\.").length + 3;
        return file.getRoot().resolve(file.subpath(0, file.getNameCount() - depth));
    }

    private Optional<String> text(String... path) {
        return texts(path).findFirst();
    }

    private Stream<String> texts(String... path) {
        Stream<Node> nodes = Stream.of(project);
        for (String name : path) {
            nodes = nodes.map(Node::getChildNodes)
                    .flatMap(
                            children -> IntStream.range(0, children.getLength()).mapToObj(children::item))
                    .filter(child -> child.getNodeName().equals(name));
        }
        return nodes.map(node -> node.getTextContent().strip());
    }

    private static Pom read(Path folder) {
        Path file = folder.resolve(folder.getParent().getFileName() + "-" + folder.getFileName() + ".pom");
        try {
            return new Pom(
                    file,
                    DocumentBuilderFactory.newDefaultInstance()
                            .newDocumentBuilder()
                            .parse(file.toFile())
                            .getDocumentElement());
        } catch (IOException | SAXException | ParserConfigurationException unreadable) {
            throw new IllegalStateException("Cannot read " + file, unreadable);
        }
    }
}
