package dev.fencing.javac;

import dev.fencing.java.program.resolve.ClasspathLookup;
import dev.fencing.java.values.strings.BootValues;
import dev.fencing.javac.CompilerSettings.Value;
import dev.fencing.sql.tables.Naming;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Finds the naming strategy from what the compiler can see: its class path, and the resources beside its output. */
final class CompilerNaming {

    private CompilerNaming() {}

    static Naming of(ClasspathLookup classes, CompilerSettings settings) {
        Naming naming = Naming.of(
                settings.matching(".*\\.physical(?:naming)?strategy")
                        .filter(each -> !each.isOfProfile())
                        .map(each -> BootValues.withDefaults(each.text()))
                        .toList(),
                classes.exists("org.springframework.boot.SpringApplication"),
                classes.exists("org.hibernate.boot.model.naming.PhysicalNamingStrategySnakeCaseImpl"));
        // The setting may belong to one profile only.
        return new Naming(naming.likely(), false, prefixes(settings));
    }

    /** Returns the table prefixes of MyBatis-Plus. */
    private static List<String> prefixes(CompilerSettings settings) {
        List<String> prefixes = new ArrayList<>();
        List<String> ofProfiles = new ArrayList<>();
        for (Value each : settings.matching("mybatisplus\\.globalconfig\\.dbconfig\\.tableprefix")
                .toList()) {
            String prefix = BootValues.withDefaults(each.text());
            if (prefix.matches("\\w++")) {
                (each.isOfProfile() ? ofProfiles : prefixes).add(prefix.toLowerCase(Locale.ROOT));
            }
        }
        if (prefixes.isEmpty() && !ofProfiles.isEmpty()) {
            // The other profiles have no prefix.
            ofProfiles.add("");
        }
        prefixes.addAll(ofProfiles);
        return prefixes.stream().distinct().toList();
    }
}
