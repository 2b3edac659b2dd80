package example.springbatch;

import org.springframework.batch.infrastructure.item.database.builder.JpaPagingItemReaderBuilder;

public class GoodReaderOption {
    public Object reader() {
        return new JpaPagingItemReaderBuilder<Account>()
                .saveState(false)
                .queryString("select a from Account a")
                .build();
    }
}
