package dev.fencing.database;

import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import java.util.Optional;

/**
 * Database objects that may write a fenced table, but whose DDL the connected user cannot read.
 *
 * @param path the made-up file path under which the finding is reported
 */
record UnreadableDefinitions(String path, String what, String remedy) {

    Finding finding() {
        return new Finding(
                Rule.UnreadInput,
                path,
                0,
                0,
                Optional.empty(),
                "Not verified: this connection cannot read " + what + ".",
                Optional.of(remedy));
    }
}
