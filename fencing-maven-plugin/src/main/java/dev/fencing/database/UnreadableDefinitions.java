package dev.fencing.database;

import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import java.util.Optional;

/**
 * Definitions that the connection cannot read, and that may write a fenced table.
 *
 * @param path where the report shows them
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
