package dev.fencing.code.models;

import dev.fencing.code.models.builders.JooqQueryModel;
import dev.fencing.code.models.builders.QueryBuilderModel;
import dev.fencing.code.models.builders.RenderedSelectModel;
import dev.fencing.code.models.jdbc.BatchWriterModel;
import dev.fencing.code.models.jdbc.DeclaredStatementModel;
import dev.fencing.code.models.jdbc.ScriptFileModel;
import dev.fencing.code.models.jdbc.StatementModel;
import dev.fencing.code.models.jdk.NamedParameterModel;
import dev.fencing.code.models.jdk.StringCacheModel;
import dev.fencing.code.models.jdk.StringListModel;
import dev.fencing.code.models.jdk.StringModel;
import dev.fencing.code.models.jdk.ValueListModel;
import dev.fencing.code.models.mybatis.DynamicSqlModel;
import dev.fencing.code.models.mybatis.SqlBuilderModel;
import dev.fencing.code.models.mybatis.WrapperModel;
import dev.fencing.code.spi.Evaluator;
import dev.fencing.code.spi.LibraryModel;
import dev.fencing.code.state.MethodState;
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
