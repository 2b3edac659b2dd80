package example;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.sql.SQLException;
import javax.sql.RowSet;
import org.apache.ibatis.jdbc.SqlRunner;
import org.hibernate.Session;
import org.hibernate.query.criteria.HibernateCriteriaBuilder;
import org.hibernate.annotations.Immutable;
import org.jdbi.v3.core.Handle;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.orm.hibernate5.HibernateTemplate;
import org.springframework.r2dbc.core.DatabaseClient;

@Entity
@Immutable
class Parcel {
    @Id
    long id;
}

class Depot {

    @SuppressWarnings("deprecation")
    void entities(Session session, HibernateTemplate template, HibernateCriteriaBuilder criteria, Parcel parcel) {
        // expect: UnfencedWrite
        session.saveOrUpdate("Parcel", parcel);

        // expect: UnfencedWrite
        template.bulkUpdate("DELETE FROM Parcel WHERE id = ?1", 1);

        // expect: UnfencedWrite
        criteria.createCriteriaInsertSelect(Parcel.class);

        // expect: none
        session.refresh(parcel);
        session.evict(parcel);
        session.byId(Parcel.class);
    }

    void batch(org.springframework.jdbc.core.JdbcTemplate jdbc, String sql) {
        // expect: UnfencedWrite
        jdbc.batchUpdate("DELETE FROM note", "DELETE FROM parcel");

        // expect: UnverifiableSql
        jdbc.batchUpdate("DELETE FROM note", sql);
    }

    void statements(SimpleJdbcInsert insert, Handle handle, SqlRunner runner, RowSet rows, DatabaseClient client, String sql)
            throws SQLException {
        // expect: UnfencedWrite
        insert.setTableName("parcel");

        // expect: UnverifiableSql
        handle.createBatch().add("DELETE FROM note").add(sql).execute();

        // expect: UnverifiableSql
        runner.update(sql);

        // expect: UnverifiableSql
        rows.setCommand(sql);

        // expect: UnverifiableSql
        client.inConnectionMany(connection -> reactor.core.publisher.Flux.from(connection.createBatch().add(sql).execute()));
    }
}
