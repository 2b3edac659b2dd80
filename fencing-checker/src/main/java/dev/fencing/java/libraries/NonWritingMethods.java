package dev.fencing.java.libraries;

/** The data of {@link EntryTypes}. {@code EntryTypesTest} compares it and the library tables with the real jars. */
final class NonWritingMethods {

    /**
     * Each paragraph has qualified type names, then the names of their methods that start no write. A final star is a
     * wildcard. A method with an operation needs no entry, and its operation takes precedence over a wildcard.
     */
    static final String BY_TYPE = """
        # kotliquery
        kotliquery.PackageKt
        using

        # JDBC
        java.sql.Connection
        abort beginRequest clearWarnings close commit createArrayOf createBlob createClob createNClob createSQLXML
        createStruct endRequest get* is* nativeSQL releaseSavepoint rollback set* unwrap

        java.sql.Statement java.sql.PreparedStatement java.sql.CallableStatement
        cancel clearBatch clearParameters clearWarnings close closeOnCompletion enquoteIdentifier enquoteLiteral
        enquoteNCharLiteral get* is* registerOutParameter unwrap wasNull

        # The update methods change only the current row in memory; updateRow and acceptChanges are modelled.
        java.sql.ResultSet javax.sql.RowSet javax.sql.rowset.JdbcRowSet javax.sql.rowset.CachedRowSet
        absolute addRowSetListener afterLast beforeFirst cancelRowUpdates clearParameters clearWarnings close
        columnUpdated commit createCopy createCopyNoConstraints createCopySchema createShared execute findColumn first
        get* is* last moveToCurrentRow moveToInsertRow next nextPage populate previous previousPage refreshRow
        relative release removeRowSetListener restoreOriginal rollback rowDeleted rowInserted rowSetPopulated
        rowUpdated set* size toCollection undoDelete undoInsert undoUpdate unsetMatchColumn unwrap update* wasNull

        # Spring JDBC
        org.springframework.jdbc.core.JdbcOperations org.springframework.jdbc.core.JdbcTemplate
        org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations
        org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate
        org.springframework.jdbc.core.simple.JdbcClient
        afterPropertiesSet get* is* set*

        # The write is reported where its table or script is named, so the methods that execute it are listed.
        org.springframework.jdbc.core.simple.AbstractJdbcInsert org.springframework.jdbc.core.simple.SimpleJdbcInsert
        org.springframework.jdbc.core.simple.SimpleJdbcInsertOperations
        org.springframework.jdbc.datasource.init.ResourceDatabasePopulator
        org.springframework.jdbc.datasource.init.ScriptUtils
        compile execute executeAndReturnKey executeAndReturnKeyHolder executeBatch get*
        includeSynonymsForTableColumnMetaData is* populate set* usingColumns usingGeneratedKeyColumns
        usingQuotedIdentifiers withCatalogName withSchemaName withoutTableColumnMetaDataAccess

        # R2DBC. The statements of a batch are checked where they are added.
        io.r2dbc.spi.Connection io.r2dbc.spi.Batch
        beginTransaction close commitTransaction createSavepoint execute get* is* releaseSavepoint rollbackTransaction
        rollbackTransactionToSavepoint setAutoCommit setLockWaitTimeout setStatementTimeout
        setTransactionIsolationLevel validate

        org.springframework.r2dbc.core.DatabaseClient
        builder create getConnectionFactory

        # JDBI. The statements of an attached object are checked in its annotations, and those of a batch where they
        # are added.
        org.jdbi.v3.core.Handle org.skife.jdbi.v2.Handle org.jdbi.v3.core.statement.Batch org.skife.jdbi.v2.Batch
        addCleanable addCustomizer addHandleListener afterCommit afterRollback attach attachToHandleForCleanup begin
        checkpoint clean close commit configure define execute get* is* queryMetadata register* release
        releaseSavepoint removeCleanable removeHandleListener rollback rollbackToSavepoint savepoint set*

        # Vert.x
        io.vertx.sqlclient.Pool io.vertx.sqlclient.SqlClient io.vertx.sqlclient.SqlConnection
        begin close closeHandler databaseMetadata exceptionHandler get* is* pool size transaction

        # JPA and Hibernate. What flush writes is reported where the entity is changed, and a stored procedure where
        # it is defined.
        jakarta.persistence.EntityManager javax.persistence.EntityManager org.hibernate.Session
        org.hibernate.SharedSessionContract org.hibernate.StatelessSession org.hibernate.query.QueryProducer
        org.springframework.orm.hibernate3.HibernateTemplate org.springframework.orm.hibernate4.HibernateTemplate
        org.springframework.orm.hibernate5.HibernateTemplate
        org.springframework.boot.test.autoconfigure.orm.jpa.TestEntityManager
        addEventListeners afterPropertiesSet beginTransaction buildLockRequest by* cancelQuery clear close
        closeIterator contains createCriteria createEntityGraph createFilter createNamedSelectionQuery
        createNamedStoredProcedureQuery createStoredProcedureCall createStoredProcedureQuery detach
        disableFetchProfile disableFilter enableFetchProfile enableFilter evict fetch find* flush get* initialize is*
        iterate joinTransaction load* lock refresh sessionWithOptions set* unwrap

        jakarta.persistence.criteria.CriteriaBuilder javax.persistence.criteria.CriteriaBuilder
        org.hibernate.query.criteria.HibernateCriteriaBuilder
        abs acos addDuration all any array* asc asin atan atan2 avg between cast ceiling coalesce collate collection*
        concat conjunction construct cos cosh count* createWindow cumeDist currentDate currentInstant currentTime
        currentTimestamp day degrees denseRank desc diff disjunction distinctFrom duration* except exceptAll exists
        exp firstValue fk floor format frame* function functionAggregate functionWithinGroup get* greatest hour ilike
        in indexes intersect intersectAll is* json* keys lastValue least left length like list listagg literals ln
        localDate localDateTime localTime locate log log10 lower mapSize max min minute mod mode month neg
        notDistinctFrom notIlike notLike nthValue nullLiteral nullif overlay pad parameter percentRank percentileCont
        percentileDisc pi power prod quot radians rank repeat replace right round rowNumber search second selectCase
        sign sin sinh size some sort sql sqrt substring subtractDuration sum* tan tanh to* treat trim truncate tuple
        union unionAll unwrap upper values windowFunction wrap xml* year

        # Spring Data, Micronaut Data and Jakarta Data
        io.micronaut.data.repository.CrudRepository io.micronaut.data.repository.GenericRepository
        io.micronaut.data.repository.PageableRepository io.micronaut.data.repository.jpa.JpaSpecificationExecutor
        jakarta.data.repository.BasicRepository jakarta.data.repository.CrudRepository
        jakarta.data.repository.DataRepository org.springframework.data.jdbc.core.JdbcAggregateOperations
        org.springframework.data.jdbc.core.JdbcAggregateTemplate
        org.springframework.data.jdbc.repository.support.SimpleJdbcRepository
        org.springframework.data.jpa.repository.JpaRepository
        org.springframework.data.jpa.repository.JpaSpecificationExecutor
        org.springframework.data.jpa.repository.support.SimpleJpaRepository
        org.springframework.data.r2dbc.core.R2dbcEntityOperations
        org.springframework.data.r2dbc.core.R2dbcEntityTemplate
        org.springframework.data.r2dbc.repository.R2dbcRepository org.springframework.data.repository.CrudRepository
        org.springframework.data.repository.ListCrudRepository
        org.springframework.data.repository.ListPagingAndSortingRepository
        org.springframework.data.repository.PagingAndSortingRepository org.springframework.data.repository.Repository
        org.springframework.data.repository.kotlin.CoroutineCrudRepository
        org.springframework.data.repository.reactive.ReactiveCrudRepository
        org.springframework.data.repository.reactive.ReactiveSortingRepository
        org.springframework.data.r2dbc.core.ReactiveInsertOperation
        org.springframework.data.r2dbc.core.ReactiveUpdateOperation
        org.springframework.data.r2dbc.core.ReactiveDeleteOperation
        count* exists* find* flush get* is* query select* set* stream*

        # The write is reported where its entity or table is named.
            org.springframework.data.r2dbc.core.ReactiveInsertOperation.InsertWithTable
            org.springframework.data.r2dbc.core.ReactiveUpdateOperation.UpdateWithTable
            org.springframework.data.r2dbc.core.ReactiveDeleteOperation.DeleteWithTable
            all apply using

            # Panache
        io.quarkus.hibernate.orm.panache.PanacheEntity io.quarkus.hibernate.orm.panache.PanacheEntityBase
        io.quarkus.hibernate.orm.panache.PanacheRepository io.quarkus.hibernate.orm.panache.PanacheRepositoryBase
        io.quarkus.hibernate.reactive.panache.PanacheEntity io.quarkus.hibernate.reactive.panache.PanacheEntityBase
        io.quarkus.hibernate.reactive.panache.PanacheRepository
        io.quarkus.hibernate.reactive.panache.PanacheRepositoryBase io.quarkus.hibernate.orm.panache.Panache
        count find* flush get* is* list* setRollbackOnly stream*

        # MyBatis
        org.apache.ibatis.jdbc.SQL org.apache.ibatis.jdbc.AbstractSQL org.apache.ibatis.jdbc.SqlRunner
        applyForEach applyIf closeConnection setUseGeneratedKeySupport usingAppender

        # MyBatis Dynamic SQL
        org.mybatis.dynamic.sql.SqlBuilder org.mybatis.dynamic.sql.util.mybatis3.MyBatis3Utils
        add and applyOperator avg case_ cast concat concatenate constant count* divide equalTo exists group having is*
        lower max min multiSelect multiply not notExists on or select* sortColumn stringConstant subQuery substring
        subtract sum upper value where

        # MyBatis-Plus
        com.baomidou.mybatisplus.core.conditions.AbstractWrapper com.baomidou.mybatisplus.core.mapper.BaseMapper
        com.baomidou.mybatisplus.core.toolkit.Wrappers com.baomidou.mybatisplus.extension.activerecord.Model
        com.baomidou.mybatisplus.extension.repository.AbstractRepository
        com.baomidou.mybatisplus.extension.repository.CrudRepository
        com.baomidou.mybatisplus.extension.repository.IRepository com.baomidou.mybatisplus.extension.service.IService
        com.baomidou.mybatisplus.extension.service.impl.ServiceImpl
        com.baomidou.mybatisplus.extension.toolkit.ChainWrappers com.baomidou.mybatisplus.extension.toolkit.Db
        com.baomidou.mybatisplus.extension.toolkit.SqlRunner
        com.baomidou.mybatisplus.extension.activerecord.AbstractModel
        com.baomidou.mybatisplus.spring.activerecord.Model com.baomidou.mybatisplus.spring.repository.CrudRepository
        com.baomidou.mybatisplus.spring.service.IService com.baomidou.mybatisplus.spring.service.impl.ServiceImpl
        com.baomidou.mybatisplus.spring.toolkit.SqlRunner
        clear close count* doGroupBy doOrderBy exists func get* is* ktQuery ktQueryChain lambdaQuery lambdaQueryChain
        list* nonEmptyOfEntity nonEmptyOfNormal nonEmptyOfWhere page pageMaps pkVal query queryChain select*
        setParamAlias

        # MyBatis-Flex
        com.mybatisflex.core.BaseMapper com.mybatisflex.core.service.IService
        com.mybatisflex.spring.service.impl.ServiceImpl com.mybatisflex.core.row.Db
        com.mybatisflex.core.row.RowMapperInvoker
        count* exists get* is* list* objList* page* paginate* query queryChain select* tx txWithDecider txWithResult
        xmlPaginate

        # A chain is reported where it begins, so the methods that execute it are listed.
        com.mybatisflex.core.update.UpdateChain com.mybatisflex.core.activerecord.Model
        com.mybatisflex.core.activerecord.MapperModel
        and as baseMapper between clear count* crossJoin datasource eq exists forUpdate forUpdateNoWait from fullJoin
        ge get* groupBy gt hasCondition having hint in innerJoin is* join le leftJoin like likeLeft likeRight limit
        list* lt ne notBetween notIn notLike notLikeLeft notLikeRight obj* offset one* or orderBy orderByUnSafely
        page* pkValue remove rightJoin select* set setRaw toQueryWrapper toSQL union unionAll update where with
        withFields withRecursive withRelations

        # tk.mybatis
        io.mybatis.mapper.BaseMapper io.mybatis.mapper.Mapper tk.mybatis.mapper.common.BaseMapper
        tk.mybatis.mapper.common.ConditionMapper tk.mybatis.mapper.common.ExampleMapper
        tk.mybatis.mapper.common.IdsMapper tk.mybatis.mapper.common.Mapper tk.mybatis.mapper.common.MySqlMapper
        tk.mybatis.mapper.common.SqlServerMapper tk.mybatis.mapper.common.SaveMapper
        tk.mybatis.mapper.common.base.delete.DeleteByPrimaryKeyMapper
        tk.mybatis.mapper.common.base.delete.DeleteMapper tk.mybatis.mapper.common.base.insert.InsertMapper
        tk.mybatis.mapper.common.base.insert.InsertSelectiveMapper
        tk.mybatis.mapper.common.base.update.UpdateByPrimaryKeyMapper
        tk.mybatis.mapper.common.base.update.UpdateByPrimaryKeySelectiveMapper
        tk.mybatis.mapper.common.condition.DeleteByConditionMapper
        tk.mybatis.mapper.common.condition.UpdateByConditionMapper
        tk.mybatis.mapper.common.condition.UpdateByConditionSelectiveMapper
        tk.mybatis.mapper.common.example.DeleteByExampleMapper tk.mybatis.mapper.common.example.UpdateByExampleMapper
        tk.mybatis.mapper.common.example.UpdateByExampleSelectiveMapper tk.mybatis.mapper.common.ids.DeleteByIdsMapper
        tk.mybatis.mapper.common.special.InsertListMapper
        tk.mybatis.mapper.common.special.InsertUseGeneratedKeysMapper tk.mybatis.mapper.common.sqlserver.InsertMapper
        tk.mybatis.mapper.common.sqlserver.InsertSelectiveMapper io.mybatis.mapper.base.EntityMapper
        io.mybatis.mapper.example.ExampleMapper
        count* entityClass entityTable example exists* select*

        # QueryDSL
        com.querydsl.jpa.JPQLQueryFactory com.querydsl.jpa.hibernate.HibernateQueryFactory
        com.querydsl.jpa.impl.JPAQueryFactory com.querydsl.sql.AbstractSQLQueryFactory
        com.querydsl.sql.SQLCommonQueryFactory com.querydsl.sql.SQLQueryFactory
        com.querydsl.sql.mssql.SQLServerQueryFactory com.querydsl.sql.mysql.MySQLQueryFactory
        com.querydsl.sql.oracle.OracleQueryFactory com.querydsl.sql.postgresql.PostgreSQLQueryFactory
        org.springframework.data.jpa.repository.support.QuerydslRepositorySupport
        from get* is* query select* setEntityManager validate

        # Spring Batch. The statement of a writer is checked where it is set.
        org.springframework.batch.item.database.JdbcBatchItemWriter
        org.springframework.batch.item.database.builder.JdbcBatchItemWriterBuilder
        org.springframework.batch.infrastructure.item.database.JdbcBatchItemWriter
        org.springframework.batch.infrastructure.item.database.builder.JdbcBatchItemWriterBuilder

        # jOOQ. The statements that begin, queries and explain receive are checked where they are built.
        org.jooq.DSLContext org.jooq.impl.DSL
        alterDatabase alterDatabaseIfExists alterDomain alterDomainIfExists alterIndex alterIndexIfExists
        alterMaterializedView alterMaterializedViewIfExists alterSchema alterSchemaIfExists alterSequence
        alterSequenceIfExists alterType alterTypeIfExists alterView alterViewIfExists begin commentOn* commit create*
        dropDatabase dropDatabaseIfExists dropDomain dropDomainIfExists dropGlobalTemporaryTable
        dropGlobalTemporaryTableIfExists dropIndex dropIndexIfExists dropLocalTemporaryTable
        dropLocalTemporaryTableIfExists dropMaterializedView dropMaterializedViewIfExists dropSchema dropSchemaIfExists
        dropSequence dropSequenceIfExists dropTemporaryTable dropTemporaryTableIfExists dropType dropTypeIfExists
        dropView dropViewIfExists grant queries releaseSavepoint revoke revokeGrantOptionFor rollback savepoint select*
        set setCatalog setLocal setSchema startTransaction

        org.jooq.DSLContext
        attach bindContext creationTime currval data ddl diagnosticsConnection diagnosticsDataSource dialect explain
        extractBindValues extractParam extractParams family informationSchema lastID map meta migrations mock
        mockResult newResult nextval nextvals parser parsingConnection parsingConnectionFactory parsingDataSource
        renderContext settings

        org.jooq.WithStep
        select*

        # Columns, conditions and tables. This insert is the string function.
        org.jooq.impl.DSL
        abs acos acosh acot acoth aggregate aggregateDistinct all any anyValue approx* array* ascii asin asinh asterisk
        atan atan2 atanh avg avgDistinct binToUuid binary* bit* boolAnd boolOr cardinality case_ cast castNull catalog
        cbrt ceil century charLength characterSet check choose chr coalesce coerce collation comment concat concatWs
        constraint corr cos cosh cot coth count* covarPop covarSamp cube cumeDist current* date dateAdd dateDiff
        dateSub day dayOfWeek dayOfYear decade decode defaultValue default_ deg denseRank digits domain dual e
        emptyGroupingSet epoch epochLarge escape every exists exp extract extractLarge finalTable firstValue floor
        foreignKey function generateSeries get* greatest groupConcat groupConcatDistinct grouping groupingSets groups*
        hour if_ ifnull iif in inOut index inlined insert instant is* json* key keyword lag lambda lastValue lateral
        lead least left length list* ln local* log log10 lower lpad ltrim max maxBy maxDistinct md5 median microsecond
        mid millennium millisecond min minBy minDistinct minus minute mode month multiset multisetAgg
        multisetAggDistinct neg newTable noField noJsonEntry noPath noTable notExists notUnique nthValue ntile
        nullCondition nullif nvl nvl2 octetLength offsetDateTime offsetTime oldTable one orderBy out overlay param
        partitionBy percentRank percentileCont percentileDisc pi position power primaryKey privilege product
        productDistinct quarter rad rand range* rank ratioToReport raw recordType regexpReplaceAll regexpReplaceFirst
        regr* repeat replace reverse right role rollup root round row rowField rowNumber rows* rpad rtrim schema second
        sequence shl shr sign sin sinh space splitPart sqrt square st* substring substringIndex sum sumDistinct
        systemName tan tanh tau time timestamp timestampDiff timezone timezoneHour timezoneMinute toChar toDate toHex
        toLocalDate toLocalDateTime toTimestamp translate trim trunc tryCast two type unique unnest upper user uuid
        uuidToBin values varPop varSamp week when widthBucket xml* xor year zero

        org.jooq.TableRecord org.jooq.UpdatableRecord org.jooq.impl.TableRecordImpl org.jooq.impl.UpdatableRecordImpl
        org.jooq.impl.CustomRecord
        attach changed children compareTo configuration copy dataType dataTypes detach fetch* field fieldStream fields
        fieldsIncludingHidden fieldsRow format* from* get* indexOf internalFieldsRow into* is* key map modified
        original parent readSQL refresh reset set* size touched type types valuesRow with writeSQL

        org.jooq.DAO org.jooq.impl.DAOImpl
        count dialect exists* family fetch* find* get* is* mapper setConfiguration settings
        """;

    private NonWritingMethods() {}
}
