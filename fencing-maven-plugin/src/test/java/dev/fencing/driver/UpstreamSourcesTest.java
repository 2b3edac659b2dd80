package dev.fencing.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.source.JavaFile;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UpstreamSourcesTest {
    @Test
    void selectsRelevantFilesAndTheClassesThatAreNamed() {
        JavaFile worker = new JavaFile("worker/Worker.java", "import static store.Counts.one; class Worker {}");
        JavaFile store = new JavaFile("store/Store.java", "interface Store { @FencedWrite Result set(); }");
        JavaFile counts = new JavaFile("store/Counts.java", "class Counts {}");
        JavaFile result = new JavaFile("store/Result.java", "record Result(int rows) {}");
        JavaFile unused = new JavaFile("store/Unused.java", "class Unused {}");

        assertThat(UpstreamSources.neededBy(List.of(worker), List.of(store, counts, result, unused)))
                .containsExactly(store, counts, result);
    }
}
