package com.example.depot;

import com.example.data.*;
import java.nio.file.*;

/** The classes behind the first import are missing. */
class OnDemand {
    Finder finder;

    void missingClass(Path file) {
        // expect: UnverifiableWrite
        finder.oldest().delete();

        // expect: none
        file.toFile().delete();
    }
}
