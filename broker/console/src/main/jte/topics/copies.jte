@import java.util.List
@param List<String> sentences
@if(!sentences.isEmpty())<p>${String.join(" ", sentences)}</p>@endif
