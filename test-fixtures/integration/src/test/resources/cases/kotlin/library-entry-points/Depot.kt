package example

import jakarta.persistence.Entity
import jakarta.persistence.Id
import javax.sql.RowSet
import org.apache.ibatis.jdbc.SqlRunner
import org.hibernate.Session
import org.hibernate.annotations.Immutable
import org.hibernate.query.criteria.HibernateCriteriaBuilder
import org.jdbi.v3.core.Handle
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.core.simple.SimpleJdbcInsert
import org.springframework.orm.hibernate5.HibernateTemplate
import org.springframework.r2dbc.core.DatabaseClient
import reactor.core.publisher.Flux

@Entity
@Immutable
class Parcel(@Id val id: Long = 0)

class Depot {
    fun entities(session: Session, template: HibernateTemplate, criteria: HibernateCriteriaBuilder, parcel: Parcel) {
        // expect: UnfencedWrite
        session.saveOrUpdate("Parcel", parcel)

        // expect: UnfencedWrite
        template.bulkUpdate("DELETE FROM Parcel WHERE id = ?1", 1)

        // expect: UnfencedWrite
        criteria.createCriteriaInsertSelect(Parcel::class.java)

        // expect: none
        session.run {
            refresh(parcel)
            evict(parcel)
            byId(Parcel::class.java)
        }
    }

    fun batch(jdbc: JdbcTemplate, sql: String) {
        // expect: UnfencedWrite
        jdbc.batchUpdate("DELETE FROM note", "DELETE FROM parcel")

        // expect: UnverifiableSql
        jdbc.batchUpdate("DELETE FROM note", sql)
    }

    fun statements(insert: SimpleJdbcInsert, handle: Handle, runner: SqlRunner, rows: RowSet, client: DatabaseClient, sql: String) {
        // expect: UnfencedWrite
        insert.tableName = "parcel"

        // expect: UnverifiableSql
        handle.createBatch().apply {
            add("DELETE FROM note")
            add(sql)
        }.execute()

        // expect: UnverifiableSql
        runner.update(sql)

        // expect: UnverifiableSql
        rows.command = sql

        // expect: UnverifiableSql
        client.inConnectionMany { Flux.from(it.createBatch().add(sql).execute()) }
    }
}
