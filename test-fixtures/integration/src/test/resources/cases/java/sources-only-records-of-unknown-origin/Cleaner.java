package com.example.depot;

import com.example.data.Finder;
import java.nio.file.Path;
import org.jooq.DSLContext;
import org.jooq.Table;
import org.jooq.UpdatableRecord;
import org.springframework.web.client.RestClient;

class Cleaner {
    DSLContext db;
    Finder finder;

    void unconnected(Table<? extends UpdatableRecord<?>> any) {
        // expect: UnverifiableWrite
        finder.oldest().delete();

        // expect: UnverifiableWrite
        var found = finder.oldest();
        found.update();

        // expect: UnverifiableWrite
        finder.all().forEach(each -> each.delete());

        // expect: UnverifiableWrite
        db.selectFrom(any).fetchOne().delete();

        // expect: UnverifiableWrite
        finder.all().forEach(UpdatableRecord::delete);
    }

    void textInAVariable() {
        // expect: UnverifiableSql
        var script = db.fetchOne("SELECT script FROM task").get(0).toString();
        db.execute(script);
    }

    void otherLibraries(Path file) {
        // expect: none
        file.toFile().delete();
        RestClient.create().mutate().build().delete();
    }
}
