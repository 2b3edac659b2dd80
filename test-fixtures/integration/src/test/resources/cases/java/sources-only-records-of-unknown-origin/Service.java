package com.example.depot;

import com.example.data.Finder;
import org.elsewhere.Storage;

class Service {
    Finder finder;
    Storage storage;

    void withoutAnImportOfJooq() {
        // expect: UnverifiableWrite
        finder.oldest().delete();

        // expect: none
        storage.blob("a").delete();
    }
}
