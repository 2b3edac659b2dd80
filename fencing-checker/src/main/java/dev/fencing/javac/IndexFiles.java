package dev.fencing.javac;

import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.tools.javac.api.BasicJavacTask;
import com.sun.tools.javac.main.JavaCompiler;
import com.sun.tools.javac.util.Context;
import dev.fencing.sql.tables.DeclarationException;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableIndex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.tools.StandardLocation;

/** The table indexes that a compilation writes: one for dependent modules, one for the next incremental compilation. */
final class IndexFiles implements TaskListener {

    /** Kept with generated sources, which build tools clean and cache with the classes but leave out of the jar. */
    private static final String CHECKED = "fencing-checked-tables";

    private final Context context;
    private final Optional<Path> exported;
    private final Optional<Path> checked;
    private final Map<Path, byte[]> replaced = new HashMap<>();

    IndexFiles(Context context, SearchPaths paths) throws IOException {
        this.context = context;
        this.exported = paths.of(StandardLocation.CLASS_OUTPUT).stream()
                .findFirst()
                .map(folder -> folder.resolve(TableIndex.PATH));
        this.checked =
                paths.of(StandardLocation.SOURCE_OUTPUT).stream().findFirst().map(folder -> folder.resolve(CHECKED));
    }

    /** All tables that the previous compilation checked, if it recorded them. */
    Optional<Declarations> previouslyChecked() throws IOException {
        if (checked.filter(Files::exists).isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(TableIndex.read(Files.readString(checked.orElseThrow())));
        } catch (DeclarationException e) {
            // Damaged, or from another version: assume that nothing was checked.
            return Optional.of(Declarations.none());
        }
    }

    /**
     * Writes both indexes. A module that never declared a table exports none.
     *
     * @param own the tables that this module declares
     * @param all those and the tables of its dependencies
     */
    void write(Declarations own, Declarations all) throws IOException {
        BasicJavacTask.instance(context).addTaskListener(this);
        if (exported.isPresent() && (!own.isEmpty() || Files.exists(exported.get()))) {
            replace(exported.get(), own);
        }
        if (checked.isPresent()) {
            replace(checked.get(), all);
        }
    }

    private void replace(Path file, Declarations declarations) throws IOException {
        if (Files.exists(file)) {
            replaced.put(file, Files.readAllBytes(file));
        }
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, TableIndex.write(declarations));
    }

    /** Gradle restores the old classes after a failed compilation, so the indexes must go back with them. */
    @Override
    public void finished(TaskEvent event) {
        if (event.getKind() != TaskEvent.Kind.COMPILATION
                || JavaCompiler.instance(context).errorCount() == 0) {
            return;
        }
        try {
            for (Map.Entry<Path, byte[]> each : replaced.entrySet()) {
                Files.write(each.getKey(), each.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
