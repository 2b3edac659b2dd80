package dev.fencing.java.flow.models;

import dev.fencing.java.flow.models.builders.JooqQueryModel;
import dev.fencing.java.flow.models.builders.QueryBuilderModel;
import dev.fencing.java.flow.models.builders.RenderedSelectModel;
import dev.fencing.java.flow.models.jdbc.BatchWriterModel;
import dev.fencing.java.flow.models.jdbc.DeclaredStatementModel;
import dev.fencing.java.flow.models.jdbc.ScriptFileModel;
import dev.fencing.java.flow.models.jdbc.StatementModel;
import dev.fencing.java.flow.models.jdk.NamedParameterModel;
import dev.fencing.java.flow.models.jdk.StringCacheModel;
import dev.fencing.java.flow.models.jdk.StringListModel;
import dev.fencing.java.flow.models.jdk.StringModel;
import dev.fencing.java.flow.models.jdk.ValueListModel;
import dev.fencing.java.flow.models.mybatis.DynamicSqlModel;
import dev.fencing.java.flow.models.mybatis.SqlBuilderModel;
import dev.fencing.java.flow.models.mybatis.WrapperModel;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import java.util.List;

/** The library models, in the order in which they are asked. */
public final class Models {

    private Models() {}

    public static List<LibraryModel> create(MethodState body, Evaluator evaluator) {
        StringListModel stringLists = new StringListModel(body, evaluator);
        NamedParameterModel parameters = new NamedParameterModel(body, evaluator);
        QueryBuilderModel builders = new QueryBuilderModel(body, evaluator);
        WrapperModel wrappers = new WrapperModel(body, evaluator, builders);
        return List.of(
                new StringModel(body, evaluator, stringLists),
                stringLists,
                new StringCacheModel(body, evaluator),
                new ValueListModel(body, evaluator),
                parameters,
                new ScriptFileModel(body, evaluator),
                new BatchWriterModel(body, evaluator),
                new DeclaredStatementModel(body, evaluator),
                new SqlBuilderModel(body, evaluator),
                new DynamicSqlModel(body, evaluator),
                wrappers,
                new RenderedSelectModel(body, evaluator),
                new JooqQueryModel(body, evaluator, builders),
                builders,
                new StatementModel(body, evaluator, parameters, wrappers));
    }
}
