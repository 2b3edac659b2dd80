package example.depot;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.util.Map;
import org.springframework.data.elasticsearch.repository.ElasticsearchRepository;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.mongodb.core.mapping.Document;
import org.springframework.data.mongodb.repository.MongoRepository;
import org.springframework.data.repository.CrudRepository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Entity
@Table(name = "crate")
@NamedQuery(name = "close", query = "UPDATE Crate c SET c.open = false")
class Crate {
    @Id
    Long id;

    boolean open;
}

interface Crates extends JpaRepository<Crate, Long> {
    @Modifying
    @Query(value = "DELETE FROM label WHERE crate_id = ?1", nativeQuery = true)
    void delete(long id);
}

interface CrateIndex extends ElasticsearchRepository<Crate, Long> {
    void deleteByOpen(boolean open);
}

interface CrateArchive extends MongoRepository<Crate, Long> {}

@Service
public class Sweep {
    static class Copy {
        @Document
        static class Crate {}
    }

    interface Copies extends CrudRepository<Copy.Crate, Long> {}

    Crates crates;
    CrateIndex index;
    CrateArchive archive;
    Copies copies;
    JdbcTemplate jdbc;
    Map<String, EntityManager> tenants;

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void searchIndex() {
        index.saveAll(crates.findAll());
        crates.findAll().forEach(index::save);
        index.deleteByOpen(false);
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void documents() {
        archive.deleteAll();
        copies.deleteAll();
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void table() {
        crates.saveAll(index.findAll());
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void indexOrTable() {
        for (var store : java.util.List.of(index, crates)) {
            store.deleteAll();
        }
    }

    // expect: none
    @Scheduled(fixedDelay = 1000)
    public void ownOverload() {
        crates.delete(1L);
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void inheritedOverload() {
        crates.delete(crates.findById(1L).orElseThrow());
    }

    // expect: UnfencedWrite
    @Scheduled(fixedDelay = 1000)
    public void namedQueryOfAnUntypedReceiver() {
        jdbc.query("SELECT name FROM tenant", (row, number) -> tenants.get(row.getString(1)))
                .forEach(each -> each.createNamedQuery("close").executeUpdate());
    }
}
