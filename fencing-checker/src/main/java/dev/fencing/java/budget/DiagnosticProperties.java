package dev.fencing.java.budget;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Supplier;

/** The system properties with which the corpus observes the analysis in both front ends. */
public final class DiagnosticProperties {
    /**
     * Names a file that receives one line for each evaluated member, and for each proof about a claim table: its
     * outcome, its name and its steps.
     */
    public static final String STATISTICS = "fencing.statistics";

    private DiagnosticProperties() {}

    /** Whether the members that cannot write are evaluated too. */
    public static boolean evaluatesAll() {
        return Boolean.getBoolean("fencing.evaluateAll");
    }

    /** Appends lines to the statistics, if they are wanted. */
    public static void record(Supplier<String> lines) {
        String file = System.getProperty(STATISTICS);
        if (file == null) {
            return;
        }
        try {
            Files.writeString(Path.of(file), lines.get(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + file + ", which " + STATISTICS + " names.", e);
        }
    }

    public static String lineOfProof(String name, Budget budget) {
        return "interpreted\t" + name + "\t" + budget.steps() + "\n";
    }

    public static String line(String member, Budget budget) {
        return (budget.isExhausted() ? "exhausted" : "evaluated") + "\t" + member + "\t" + budget.steps() + "\n";
    }
}
