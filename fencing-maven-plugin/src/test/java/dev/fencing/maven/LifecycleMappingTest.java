package dev.fencing.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

final class LifecycleMappingTest {

    @Test
    void eclipseIgnoresEveryGoal() throws Exception {
        assertThat(select(
                        "m2e/lifecycle-mapping-metadata.xml",
                        "//pluginExecution[action/ignore]/pluginExecutionFilter/goals/goal"))
                .contains("check")
                .containsExactlyInAnyOrderElementsOf(select("maven/plugin.xml", "//mojo/goal"));
    }

    private static List<String> select(String file, String path) throws Exception {
        try (InputStream xml =
                Objects.requireNonNull(LifecycleMappingTest.class.getResourceAsStream("/META-INF/" + file))) {
            NodeList nodes = (NodeList) XPathFactory.newDefaultInstance()
                    .newXPath()
                    .evaluate(path, new InputSource(xml), XPathConstants.NODESET);
            return IntStream.range(0, nodes.getLength())
                    .mapToObj(i -> nodes.item(i).getTextContent())
                    .toList();
        }
    }
}
