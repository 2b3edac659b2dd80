package demo;

import dev.fencing.annotations.*;
import jakarta.persistence.*;
import java.util.*;
import java.util.stream.Collectors;
import org.springframework.scheduling.annotation.Scheduled;

@MappedSuperclass
class Shared {
    @Id Long id;
    long changed;
}

@Entity
@FencedTable(fence = Fence.TRANSACTION)
class Upload extends Shared {}

@Entity
class Chart extends Shared {}

class Sharing {
    EntityManager entities;
    List<Chart> charts;

    void touch(Shared row) {
        row.changed++;
    }

    void touch(List<Shared> rows) {
        if (!rows.isEmpty()) {
            for (Shared row : rows) {
                touch(row);
            }
        }
    }

    void fill(List<Shared> rows) {
        rows.add(entities.find(Upload.class, 1L));
    }

    void passOn(List<Shared> rows) {
        fill(rows);
    }

    @Scheduled(fixedDelay = 1)
    public void onlyCharts() {
        List<Shared> rows = charts.stream().collect(Collectors.toList());
        touch(rows);
    }

    @Scheduled(fixedDelay = 1)
    public void withAnUpload() {
        List<Shared> rows = charts.stream().collect(Collectors.toList());
        passOn(rows);

        // expect: UnfencedWrite
        touch(rows);
    }

    @UnfencedWriteAllowed(tables = "upload", reason = "an upload is inserted only once")
    void store(List<Upload> rows) {
        for (Upload row : rows) {
            storeOne(row);
        }
    }

    private void storeOne(Upload row) {
        entities.persist(row);
    }

    @Scheduled(fixedDelay = 1)
    public void afterStoring() {
        List<Upload> rows = List.of(new Upload());
        store(rows);

        // expect: UnfencedWrite
        rows.get(0).changed++;
    }
}
