package warehouse;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import jakarta.data.repository.BasicRepository;
import jakarta.data.repository.Repository;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.NamedNativeQuery;
import jakarta.persistence.NamedQueries;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Query;
import jakarta.persistence.Table;
import java.util.List;
import java.util.function.Consumer;
import org.hibernate.Session;
import org.mybatis.dynamic.sql.SqlBuilder;
import org.mybatis.dynamic.sql.SqlColumn;
import org.mybatis.dynamic.sql.SqlTable;
import org.mybatis.dynamic.sql.render.RenderingStrategies;
import org.mybatis.dynamic.sql.util.mybatis3.CommonUpdateMapper;
import org.springframework.batch.item.ItemWriter;
import org.springframework.batch.item.database.builder.JdbcBatchItemWriterBuilder;

class Frameworks {

    private static final SqlTable STOCK = SqlTable.of("stock");
    private static final SqlColumn<Long> WRITER = STOCK.column("writer_epoch");
    private static final SqlColumn<Long> QUANTITY = STOCK.column("quantity");

    private StockDao dao;
    private CommonUpdateMapper mapper;
    private EntityManager manager;

    @Entity(name = "Stock")
    @Table(name = "stock")
    @SuppressWarnings("MutableFencedEntity")
    @NamedQueries({
        @NamedQuery(
                name = Stock.REMOVE,
                query = "delete from Stock s where s.writerEpoch < :epoch"),
        @NamedQuery(name = "Stock.all", query = "select s from Stock s")
    })
    @NamedNativeQuery(
            name = "Stock.native",
            query = "DELETE FROM stock WHERE id = ? AND writer_epoch < ?")
    static class Stock {
        static final String REMOVE = "Stock.remove";
        @Id Long id;
        long writerEpoch;
    }

    // expect: UnverifiableEpoch
    @Entity
    @NamedNativeQuery(
            name = "Shelf.unused",
            query = "DELETE FROM stock WHERE id = :id AND writer_epoch < :epoch")
    static class Shelf {
        @Id Long id;
    }

    @Repository
    interface Stocks extends BasicRepository<Stock, Long> {}

    // expect: none
    @FencedWrite("stock")
    int named(@FencingEpoch long epoch) {
        return manager.createNamedQuery(Stock.REMOVE).setParameter("epoch", epoch).executeUpdate();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("stock")
    int namedWithClock(@FencingEpoch long epoch) {
        return manager.createNamedQuery("Stock.remove")
                .setParameter("epoch", System.nanoTime())
                .executeUpdate();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("stock")
    int namedSwapped(Session session, long id, @FencingEpoch long epoch) {
        return session.createNamedMutationQuery("Stock.native")
                .setParameter(1, epoch)
                .setParameter(2, id)
                .executeUpdate();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("stock")
    int namedBoundElsewhere(Consumer<Query> binder) {
        Query query = manager.createNamedQuery(Stock.REMOVE);
        binder.accept(query);
        return query.executeUpdate();
    }

    // expect: FencedResultIgnored
    @FencedWrite("stock")
    void namedAndDropped(@FencingEpoch long epoch) {
        manager.createNamedQuery(Stock.REMOVE).setParameter("epoch", epoch).executeUpdate();
    }

    // expect: none
    List<Stock> namedRead() {
        return manager.createNamedQuery("Stock.all", Stock.class).getResultList();
    }

    // expect: UnfencedWrite
    void jakartaData(Stocks stocks, List<Stock> all) {
        all.forEach(stocks::save);
    }

    // expect: FencedResultIgnored
    ItemWriter<Long> writerDropsCount(@FencingEpoch long epoch) {
        return chunk -> chunk.forEach(id -> dao.remove(id, epoch));
    }

    // expect: FencedResultIgnored
    ItemWriter<Long> writerReturnsNothing(@FencingEpoch long epoch) {
        return chunk -> dao.remove(chunk.getItems().get(0), epoch);
    }

    // expect: none
    ItemWriter<Long> writerThrows(@FencingEpoch long epoch) {
        return chunk -> chunk.forEach(id -> dao.removeOrThrow(id, epoch));
    }

    // expect: UnfencedWrite
    Object jdbcWriter() {
        return new JdbcBatchItemWriterBuilder<Long>().sql("DELETE FROM stock WHERE id = ?").build();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("stock")
    Object swappedWriter(@FencingEpoch long epoch) {
        return new JdbcBatchItemWriterBuilder<Long>()
                .sql("DELETE FROM stock WHERE id = ? AND writer_epoch < ?")
                .itemPreparedStatementSetter(
                        (id, s) -> {
                            s.setLong(2, id);
                            s.setLong(1, epoch);
                        })
                .build();
    }

    // expect: none
    @FencedWrite("stock")
    int dynamic(@FencingEpoch long epoch) {
        var update =
                SqlBuilder.update(STOCK)
                        .set(QUANTITY)
                        .equalTo(0L)
                        .set(WRITER)
                        .equalTo(epoch)
                        .where(WRITER, SqlBuilder.isLessThan(epoch));
        return mapper.update(update.build().render(RenderingStrategies.MYBATIS3));
    }

    // expect: MissingEpochPredicate
    @FencedWrite("stock")
    int dynamicSometimes(boolean strict, @FencingEpoch long epoch) {
        var update =
                SqlBuilder.update(STOCK)
                        .set(QUANTITY)
                        .equalTo(0L)
                        .set(WRITER)
                        .equalTo(epoch)
                        .where();
        if (strict) {
            update.and(WRITER, SqlBuilder.isLessThan(epoch));
        }
        return mapper.update(update.build().render(RenderingStrategies.MYBATIS3));
    }
}
