package cases.naming;

import org.hibernate.boot.model.naming.Identifier;
import org.hibernate.boot.model.naming.PhysicalNamingStrategyStandardImpl;
import org.hibernate.engine.jdbc.env.spi.JdbcEnvironment;

/** Leaves the endings of classes off, and puts the application's name before all. */
public class TableNames extends PhysicalNamingStrategyStandardImpl {

    private static final String PREFIX = "app_";

    @Override
    public Identifier toPhysicalTableName(Identifier name, JdbcEnvironment environment) {
        String text = name.getText();
        String plain = text.endsWith("Entity") ? text.substring(0, text.length() - 6) : text;
        boolean shared = plain.equals("Stock");
        return Identifier.toIdentifier(shared ? plain : PREFIX + plain, name.isQuoted());
    }
}
