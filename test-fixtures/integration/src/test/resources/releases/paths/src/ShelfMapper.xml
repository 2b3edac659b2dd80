<mapper namespace="ShelfMapper">
    <update id="shelve">
        UPDATE parcel SET state = 'shelved' <if test="row != null">WHERE shelf_row = #{row}</if>
    </update>
</mapper>
