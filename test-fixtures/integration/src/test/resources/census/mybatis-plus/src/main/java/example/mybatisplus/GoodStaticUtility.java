package example.mybatisplus;

import com.baomidou.mybatisplus.core.toolkit.Assert;
import java.util.List;

public class GoodStaticUtility {
    public void check(Account account, List<Account> accounts) {
        Assert.notNull(account, "No account");
        Assert.notEmpty(accounts, "No accounts");
    }
}
